// The capture of an incident.
import type { APIRoute, GetStaticPaths } from "astro";
import { incidents } from "../../troubleshoot/incidents.ts";
import { captureOf } from "../../troubleshoot/recording.ts";

export const getStaticPaths = (() =>
  incidents.map((incident) => ({ params: { id: incident.id }, props: { incident } }))) satisfies GetStaticPaths;

export const GET: APIRoute = ({ props }) => new Response(captureOf(props.incident));
