/** Says that a strong and an eventual key have the same name, and leads from one to the other. */
import { asKey } from "../../../shared/ids.ts";
import { eventsOfKey } from "../../../shared/trace/search/subjects.ts";
import { openKey } from "../chosen-key.ts";
import { useLab } from "../store.ts";
import { Button } from "./button.tsx";

export function Namesake({ name, isStrong }: { readonly name: string; readonly isStrong: boolean }) {
  const eventLog = useLab((state) => state.eventLog);
  const [other, written] = isStrong ? ["eventual", "stored"] : ["strong", "raft-apply"];
  if (!eventsOfKey(eventLog, asKey(name)).some((event) => event.name === written)) return null;
  return (
    <p>
      The {other} key with the same name is separate, and has its own value.{" "}
      <Button onClick={() => openKey(name, !isStrong)}>Show the {other} key</Button>
    </p>
  );
}
