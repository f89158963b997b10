// Ways to change the stored broker.
import type { Body } from "../../../../src/conformance/broker/model/check.ts";
import { fitToVersion, type OfferedApi } from "../../../../src/conformance/cluster/bodies.ts";
import { defaultCatalog } from "../../../../src/core/catalog/index.ts";
import type { ApiName } from "../../../../src/core/messages/index.ts";
import { type DecodedFrame, decodeFrame, encodeFrame } from "../../../../src/core/protocol/index.ts";
import type { RoughFault } from "../rough-fault.ts";

type Change = (response: Body, request: Body) => unknown;

const catalog = defaultCatalog();

function encodeResponse({ api, version, header: { correlationId } }: DecodedFrame, fields: Body): Buffer {
  const body = fitToVersion(catalog.bodyLayout(api, "response", version).struct, fields, false);
  const header = { correlationId: correlationId! };
  return Buffer.from(encodeFrame(catalog, { api, direction: "response", version, header, body }));
}

/** Returns a function that sets some fields. */
export function set(fields: Body): (struct: Body) => Body {
  return (struct) => Object.assign(struct, fields);
}

/** Changes each response of an API. A field that its version lacks is left out. */
export function edit(api: ApiName, change: Change): RoughFault {
  return {
    rewrite(bytes, request) {
      if (request.api.name !== api) return bytes;
      const { body, error } = decodeFrame(catalog, request.api, "response", request.version, bytes);
      if (error) return bytes;
      change(body, request.body);
      return encodeResponse(request, body);
    },
  };
}

/** Changes each partition in the responses of an API. `change` also gets the request's first partition. */
export function editPartitions(api: ApiName, change: Change): RoughFault {
  return edit(api, (body, request) => {
    for (const { partitions } of body.responses ?? body.topics ?? body.groups[0].topics)
      for (const partition of partitions) change(partition, request.topics?.[0]?.partitions?.[0]);
  });
}

/** Changes each request of an API before the broker handles it. */
export function editRequest(api: OfferedApi, change: (request: Body) => unknown): RoughFault {
  return { plant: ({ script }) => script.before(api, "each", change) };
}

/** Responds instead of the broker, unless `handle` returns false. */
export function respond(api: ApiName, handle: (request: Body) => Body | false): RoughFault {
  return {
    intercept(request) {
      const body = request.api.name === api && handle(request.body);
      return body && encodeResponse(request, body);
    },
  };
}

/** Advertises an API up to a version. */
export function offerUpTo(api: ApiName, maxVersion: number): RoughFault {
  const { apiKey } = catalog.api(api);
  return edit("ApiVersions", ({ apiKeys }) => {
    const offer = apiKeys.find((entry: Body) => entry.apiKey === apiKey);
    if (offer) offer.maxVersion = maxVersion;
    else apiKeys.push({ apiKey, minVersion: 0, maxVersion });
  });
}

/** Leaves some APIs out of ApiVersions. */
export function hide(...apis: ApiName[]): RoughFault {
  return edit("ApiVersions", (body) => {
    body.apiKeys = body.apiKeys.filter(({ apiKey }: Body) => !apis.includes(catalog.api(apiKey).name as ApiName));
  });
}
