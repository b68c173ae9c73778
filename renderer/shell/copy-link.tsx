import { Link } from "lucide-react";
import { runCommand } from "../base/commands.ts";
import { useLab } from "../base/store.ts";
import { IconButton } from "../base/ui/button.tsx";

/** Only the site has links that others can follow. */
export function CopyLink() {
  const isSite = useLab((state) => state.isSite);
  return isSite && <IconButton icon={Link} label="Copy link" onClick={() => runCommand("link.copy")} />;
}
