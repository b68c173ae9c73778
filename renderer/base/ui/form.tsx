import { ChevronDown, ChevronRight } from "lucide-react";
import { type ComponentProps, type ReactNode, useId, useState } from "react";
import { Button } from "./button.tsx";
import { Dialog } from "./dialog.tsx";
import { WithCode } from "./with-code.tsx";

/** A form that does not load another page when it is submitted. */
export function Form(props: Omit<ComponentProps<"form">, "onSubmit"> & { readonly onSubmit: () => unknown }) {
  return (
    <form
      {...props}
      onSubmit={(event) => {
        event.preventDefault();
        props.onSubmit();
      }}
    />
  );
}

/** A dialog that is one form, with the buttons that cancel and submit it. */
export function FormDialog(props: {
  readonly title: string;
  readonly size?: "small" | "large";
  readonly className: string | undefined;
  readonly onClose: () => void;
  readonly submitLabel: string;
  /** Null while the form cannot be submitted. */
  readonly onSubmit: (() => unknown) | null;
  readonly beforeCancel?: ReactNode;
  readonly beforeSubmit?: ReactNode;
  readonly children: ReactNode;
}) {
  const { title, size = "small", onClose, onSubmit } = props;
  const id = useId();
  const actions = (
    <>
      {props.beforeCancel}
      <Button onClick={onClose}>Cancel</Button>
      {props.beforeSubmit}
      <Button variant="primary" type="submit" form={id} disabled={onSubmit === null}>
        {props.submitLabel}
      </Button>
    </>
  );
  return (
    <Dialog title={title} size={size} onClose={onClose} actions={actions}>
      <Form id={id} className={props.className} onSubmit={() => onSubmit?.()}>
        {props.children}
      </Form>
    </Dialog>
  );
}

/** A button that shows and hides further fields. */
export function Disclosure({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  const [isOpen, setOpen] = useState(false);
  const icon = isOpen ? ChevronDown : ChevronRight;
  return (
    <>
      <Button variant="quiet" icon={icon} aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        {title}
      </Button>
      {isOpen && children}
    </>
  );
}

/** A dialog can be submitted while the end of its form is scrolled out of view. */
function reveal(problem: HTMLElement | null): void {
  if (problem?.closest("dialog")) problem.scrollIntoView({ block: "nearest" });
}

/** Says what went wrong, if anything did. */
export function Problem({ text, ...rest }: ComponentProps<"p"> & { readonly text: string | null }) {
  return (
    text !== null && (
      <p ref={reveal} role="alert" {...rest}>
        <WithCode text={text} />
      </p>
    )
  );
}
