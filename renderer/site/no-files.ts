/** Stands for renderer/storage/node-storage.tsx in the site, whose live nodes have no files and never open that view. */
export const NodeStorageView = (): null => null;
