import { Component, type ReactNode } from "react";
import { messageOf } from "../../../shared/text/phrases.ts";
import { Button } from "./button.tsx";
import { EmptyState } from "./empty-state.tsx";

interface Props {
  /** What is drawn, such as "sketch" or "timeline". */
  readonly subject: string;
  /** Stands for what the picture is made from. Each new one gets a new try. */
  readonly source: string;
  /** What is safe, and how to go on. */
  readonly advice?: string;
  readonly children: ReactNode;
}

interface State {
  readonly source: string;
  readonly failure: string | null;
}

const forText = "Your text is safe. Undo the last change to continue.";

/** Keeps the rest of the window on the screen when a picture throws. Otherwise the whole window would be blank. */
export class Guard extends Component<Props, State> {
  override state: State = { source: this.props.source, failure: null };

  static getDerivedStateFromProps({ source }: Props, state: State): State {
    return source === state.source ? state : { source, failure: null };
  }

  static getDerivedStateFromError(error: unknown): Partial<State> {
    return { failure: messageOf(error) };
  }

  override render(): ReactNode {
    const { subject, advice = forText, children } = this.props;
    if (this.state.failure === null) return children;
    return (
      <EmptyState
        title={`Lightcone failed to draw this ${subject}`}
        action={<Button onClick={() => this.setState({ failure: null })}>Draw it again</Button>}
      >
        <p role="alert">
          {advice} The error was: {this.state.failure}
        </p>
      </EmptyState>
    );
  }
}
