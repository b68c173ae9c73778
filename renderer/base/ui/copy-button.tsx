import { Copy } from "lucide-react";
import { showToast } from "../toasts.ts";
import { IconButton } from "./button.tsx";
import styles from "./copy-button.module.css";

/**
 * A button in a list of facts, which copies the text before it. If the page may not use the clipboard, it selects the text instead, so that
 * the copy key works.
 */
export function CopyButton({ what, text }: { readonly what: string; readonly text: string }) {
  const copy = async (place: Element | null | undefined) => {
    try {
      await navigator.clipboard.writeText(text);
      showToast({ level: "info", text: `Copied ${what}.` });
    } catch {
      if (place != null) window.getSelection()?.selectAllChildren(place);
      showToast({ level: "info", text: `Selected ${what}: press Ctrl+C or ⌘C to copy it.` });
    }
  };
  return (
    <dd className={styles["copy"]}>
      <IconButton
        icon={Copy}
        label={`Copy ${what}`}
        onClick={({ currentTarget }) => void copy(currentTarget.closest("dd")?.previousElementSibling)}
      />
    </dd>
  );
}
