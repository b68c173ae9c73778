/** The store's figures for slides, by their names in a lesson's file. */
import type { AddedPictures } from "../../../pictures/slides/added/picture.ts";
import { detachMerkle, merklePicture } from "./added/merkle.ts";
import { detachRaft, raftPicture } from "./added/raft.ts";
import { detachRing, ringPicture } from "./added/ring.ts";
import { disksOf } from "./disks.ts";
import { linksOf } from "./links.ts";
import { logsOf } from "./logs.ts";
import { merkleOf } from "./merkle.ts";
import { ringOf } from "./ring.ts";
import { spreadOf } from "./spread.ts";

export const storeFigures = {
  links: linksOf,
  logs: logsOf,
  disks: disksOf,
  merkle: merkleOf,
  ring: ringOf,
  spread: spreadOf,
};

export const storePictures: AddedPictures = { merkle: merklePicture, raft: raftPicture, ring: ringPicture };

export const storeDetachments = { merkle: detachMerkle, raft: detachRaft, ring: detachRing };
