/** The tables of all events: the common ones, and those that each kind of node brings. shared/events/typed.ts joins them. */
import { labEvents, nodeEvents, sketchedEvents } from "../events/names.ts";
import { algorithmEvents } from "./algorithm/trace/names.ts";
import { programEvents } from "./program/trace/names.ts";
import { registerEvents } from "./register/trace/names.ts";
import { storeEvents, storeMessages } from "./store/trace/names.ts";
import { raftEvents, raftMessages } from "./store/trace/raft-names.ts";
import { systemEvents } from "./system/trace/names.ts";

export const eventTables = [
  labEvents,
  nodeEvents,
  sketchedEvents,
  storeEvents,
  storeMessages,
  raftEvents,
  raftMessages,
  registerEvents,
  algorithmEvents,
  programEvents,
  systemEvents,
] as const;
