/** The styles of the kinds' messages. They go by name, because the register, imports and sketches use the store's too. */
import type { MessageStyle } from "../pictures/story/message-style.ts";
import type { RecordedEvent } from "../events/event.ts";
import { storeMessageStyles } from "./store/story/messages.ts";

const styles = new Map(Object.entries(storeMessageStyles));

export const messageStyleOf = ({ name }: RecordedEvent): MessageStyle => styles.get(name) ?? {};
