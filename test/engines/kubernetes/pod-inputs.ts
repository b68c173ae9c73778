/** What a pod's container is given: its environment, its arguments and its volumes. */
import {
  chmodSync,
  chownSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  renameSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { basename, join } from "node:path";
import type { Api } from "./api.ts";
import type { Pod, PodContainer, Volume } from "./objects.ts";

type Entries = Readonly<Record<string, string>>;

async function entriesOf(api: Api, pod: Pod, kind: "secrets" | "configmaps", name: string): Promise<Entries> {
  const path = `api/v1/namespaces/${pod.metadata.namespace}/${kind}/${name}`;
  const { data = {} } = await api.call<{ data?: Entries }>("GET", path);
  if (kind === "configmaps") return data;
  return Object.fromEntries(Object.entries(data).map(([key, value]) => [key, atob(value)]));
}

function fieldOf({ metadata }: Pod, podIP: string, path: string): string {
  const [, map, key] = /^metadata\.(labels|annotations)\['(.*)'\]$/.exec(path) ?? [];
  if (key !== undefined) return metadata[map as "labels" | "annotations"]?.[key] ?? "";
  const fields: Entries = {
    "metadata.name": metadata.name,
    "metadata.namespace": metadata.namespace,
    "status.podIP": podIP,
  };
  if (path in fields) return fields[path]!;
  throw new Error(`The stand-in for the kubelet does not know the field ${path}.`);
}

/** Replaces `$(NAME)`. As in Kubernetes, an unknown name stays. */
export const expand = (word: string, env: Entries): string =>
  word.replaceAll(/\$\((\w+)\)/g, (whole, name: string) => env[name] ?? whole);

export async function environmentOf(
  api: Api,
  pod: Pod,
  container: PodContainer,
  podIP: string,
): Promise<Entries> {
  const env: Record<string, string> = {};
  for (const { configMapRef } of container.envFrom ?? [])
    Object.assign(env, await entriesOf(api, pod, "configmaps", configMapRef.name));
  for (const { name, value = "", valueFrom } of container.env ?? []) {
    const { fieldRef, secretKeyRef, configMapKeyRef } = valueFrom ?? {};
    const source = secretKeyRef ?? configMapKeyRef;
    if (fieldRef) env[name] = fieldOf(pod, podIP, fieldRef.fieldPath);
    else if (source)
      env[name] = (await entriesOf(api, pod, secretKeyRef ? "secrets" : "configmaps", source.name))[
        source.key
      ]!;
    else if (valueFrom === undefined) env[name] = expand(value, env);
    else throw new Error(`The stand-in for the kubelet does not know the source of ${name}.`);
  }
  return env;
}

/** Makes a folder that the pod's group can write. */
export function makeWritable(folder: string, group: number): void {
  mkdirSync(folder, { recursive: true });
  chownSync(folder, 0, group);
  chmodSync(folder, 0o2770);
}

/** A Secret or a ConfigMap as a folder. As with a kubelet, a change replaces the link `..data`, and so all files at once. */
export class ProjectedVolume {
  readonly #folder: string;
  readonly #volume: Volume;
  #written = "";

  constructor(folder: string, volume: Volume) {
    this.#folder = folder;
    this.#volume = volume;
    mkdirSync(folder, { recursive: true });
  }

  async refresh(api: Api, pod: Pod): Promise<void> {
    const { secret, configMap } = this.#volume;
    const entries = await (secret
      ? entriesOf(api, pod, "secrets", secret.secretName)
      : entriesOf(api, pod, "configmaps", configMap!.name));
    if (JSON.stringify(entries) === this.#written) return;
    this.#written = JSON.stringify(entries);
    const at = (name: string) => join(this.#folder, name);
    const version = mkdtempSync(at("..version-"));
    const { fsGroup } = pod.spec.securityContext;
    chmodSync(version, 0o755);
    for (const [name, text] of Object.entries(entries)) {
      const mode = (secret ?? configMap)!.defaultMode | (fsGroup === undefined ? 0 : 0o440);
      writeFileSync(join(version, name), text, { mode });
      chownSync(join(version, name), 0, fsGroup ?? 0);
    }
    symlinkSync(basename(version), at("..next"));
    renameSync(at("..next"), at("..data"));
    for (const name of Object.keys(entries))
      if (!existsSync(at(name))) symlinkSync(`..data/${name}`, at(name));
  }
}
