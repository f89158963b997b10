// A guide's conversation as a packet capture.
import type { APIRoute, GetStaticPaths } from "astro";
import { captureOf } from "../../guides/capture.ts";
import { guides } from "../../guides/index.ts";

export const getStaticPaths = (() =>
  guides.flatMap(({ slug, connections, recording }) => {
    const capture = connections ? captureOf(connections) : recording?.bytes;
    return capture ? [{ params: { slug }, props: { capture } }] : [];
  })) satisfies GetStaticPaths;

export const GET: APIRoute = ({ props }) =>
  new Response(Uint8Array.from(props.capture), {
    headers: { "content-type": "application/vnd.tcpdump.pcap" },
  });
