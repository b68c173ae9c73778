/** The dialog that attaches the lab to a running cluster. The token is only in its field, and goes with the dialog. */
import { useCallback, useRef, useState } from "react";
import { messageOf } from "../../shared/text/phrases.ts";
import { readText } from "../base/bytes.ts";
import { closeOverlay, labStore, lacksCluster } from "../base/store.ts";
import { Field, Input, InputField } from "../base/ui/field.tsx";
import { FormDialog, Problem } from "../base/ui/form.tsx";
import { offerBack } from "../session/clusters.ts";
import styles from "../base/ui/dialog-form.module.css";

const caBytesMax = 1_000_000;

interface Authority {
  readonly pem: string | null;
  readonly problem: string | null;
}

const noAuthority: Authority = { pem: null, problem: null };

async function readAuthority(file: File | undefined): Promise<Authority> {
  if (file === undefined) return noAuthority;
  const refused = (what: string) => ({
    pem: null,
    problem: `${file.name} ${what}. Choose the CA certificate in PEM format, such as ca.crt.`,
  });
  if (file.size > caBytesMax) return refused("is too large for a certificate");
  const pem = await readText(file, "a certificate", caBytesMax).catch(() => null);
  if (pem === null) return refused("cannot be read as text");
  if (pem.includes("PRIVATE KEY-----")) return refused("holds a private key");
  return pem.includes("-----BEGIN CERTIFICATE-----")
    ? { pem, problem: null }
    : refused("holds no certificate");
}

function describePresent(): string {
  const { lab } = labStore.getState();
  if (lab === null || lacksCluster({ lab })) return "";
  return lab.joined === undefined
    ? "When a node responds, the lab’s own cluster ends. It can be resumed under Recordings."
    : "When a node responds, the lab stops watching the present cluster.";
}

/** The lab's advice names the flags of the command line, for which the dialog has fields. */
const withFields = (advice: string): string =>
  advice
    .replace("with --token-file or LIGHTCONE_TOKEN", "in the field Token")
    .replace("--tls-ca", "the CA file");

/** Rejects with the lab's sentence. */
async function join(addresses: string[], token: string, ca: string | null): Promise<void> {
  const { connection, lab, backToLive, openPlace, showPresent } = labStore.getState();
  if (connection === null) throw new Error("There is no connection to the lab. Wait until it is back.");
  await connection.call("cluster.join", {
    addresses,
    ...(token !== "" && { token }),
    ...(ca !== null && { ca }),
  });
  closeOverlay();
  backToLive();
  openPlace("lab");
  showPresent();
  if (lab !== null && lab.joined === undefined && !lacksCluster({ lab }))
    offerBack("The lab has joined the cluster.", lab.cluster.name);
}

export function JoinCluster() {
  const [typed, setTyped] = useState(() => labStore.getState().lab?.joined?.addresses.join(", ") ?? "");
  const [authority, setAuthority] = useState(noAuthority);
  const [present] = useState(describePresent);
  const [isBusy, setBusy] = useState(false);
  const [problem, setProblem] = useState<string | null>(null);
  // React would copy the value of a controlled field into an attribute of the page.
  const token = useRef<HTMLInputElement>(null);
  const isJoining = useRef(false);
  const addresses = typed.split(/[\s,]+/).filter((address) => address !== "");
  const submit = async () => {
    setProblem(null);
    setBusy((isJoining.current = true));
    await join(addresses, token.current!.value.trim(), authority.pem).catch((error) =>
      setProblem(withFields(messageOf(error))),
    );
    setBusy((isJoining.current = false));
  };
  const cancel = useCallback(() => {
    if (isJoining.current) void labStore.getState().run("cluster.cancelJoin", {});
    closeOverlay();
  }, []);
  return (
    <FormDialog
      title="Join a cluster"
      className={styles["form"]}
      onClose={cancel}
      isBusy={isBusy}
      submitLabel={isBusy ? "Connecting…" : "Join"}
      onSubmit={isBusy || addresses.length === 0 || authority.problem !== null ? null : submit}
    >
      <p>The lab watches nodes that are already running, and changes nothing until you ask. {present}</p>
      <InputField
        label="Address"
        hint="HOST:PORT of any node; the lab finds the others. For port forwards, list one address for each node, with commas."
        placeholder="127.0.0.1:7001"
        autoComplete="off"
        data-focus
        value={typed}
        onValue={setTyped}
      />
      <InputField
        ref={token}
        label="Token"
        hint="Only for nodes that were started with --tokens-file. It is not saved."
        type="password"
        autoComplete="off"
      />
      <Field
        label="CA file"
        hint="Only for nodes with TLS: the certificate of the CA that signed their certificates."
        error={authority.problem}
      >
        {(control) => (
          <Input
            {...control}
            type="file"
            onChange={({ target }) => void readAuthority(target.files?.[0]).then(setAuthority)}
          />
        )}
      </Field>
      {isBusy && (
        <progress className={styles["waiting"]} aria-label={`Connecting to ${addresses.join(", ")}`} />
      )}
      <Problem className={styles["problem"]} text={problem} />
    </FormDialog>
  );
}
