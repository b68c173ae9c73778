/** Stands in for the cluster's DNS: the names of headless services and their pods, from the real EndpointSlices. */
import { writeHosts } from "../containers.ts";
import type { Api } from "./api.ts";
import type { EndpointSlice } from "./objects.ts";

const serviceOf = ({ metadata }: EndpointSlice) => metadata.labels!["kubernetes.io/service-name"]!;

function linesOf(slice: EndpointSlice): string[] {
  const { metadata, endpoints } = slice;
  const service = serviceOf(slice);
  const forms = [
    "",
    `.${metadata.namespace}`,
    `.${metadata.namespace}.svc`,
    `.${metadata.namespace}.svc.cluster.local`,
  ];
  return (endpoints ?? [])
    .filter(({ conditions, hostname }) => conditions.ready && hostname !== undefined)
    .map(({ addresses, hostname }) =>
      [addresses[0], ...forms.map((form) => `${hostname}.${service}${form}`)].join(" "),
    );
}

export class Names {
  /** How long after a change the names show it, as if a cache held the old answer. */
  lagMs = 0;
  #slices: readonly EndpointSlice[] = [];
  #newest = "";
  readonly #pending: { readonly dueMs: number; readonly lines: readonly string[] }[] = [];

  /** Whether the names show every change so far. */
  get areCurrent(): boolean {
    return this.#pending.length === 0;
  }

  /** The addresses to which a service leads now. These do not lag, because no DNS is involved. */
  endpointsOf(service: string): string[] {
    return this.#slices
      .filter((slice) => serviceOf(slice) === service)
      .flatMap(({ endpoints }) => endpoints ?? [])
      .flatMap(({ conditions, addresses }) => (conditions.ready ? addresses : []));
  }

  async sync(api: Api): Promise<void> {
    this.#slices = await api.list<EndpointSlice>("apis/discovery.k8s.io/v1/endpointslices");
    const lines = this.#slices.flatMap(linesOf).toSorted();
    if (lines.join() !== this.#newest) this.#pending.push({ dueMs: performance.now() + this.lagMs, lines });
    this.#newest = lines.join();
    while (this.#pending[0] !== undefined && this.#pending[0].dueMs <= performance.now())
      writeHosts(this.#pending.shift()!.lines);
  }
}
