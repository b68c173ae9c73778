/** Hashes of 32 bits for the states of a search. Source: the finaliser of Appleby's MurmurHash3. */
export function mix(hash: number, value: number): number {
  let mixed = (Math.imul(hash, 0x9e3779b1) + value) | 0;
  mixed = Math.imul(mixed ^ (mixed >>> 16), 0x85ebca6b);
  mixed = Math.imul(mixed ^ (mixed >>> 13), 0xc2b2ae35);
  return mixed ^ (mixed >>> 16);
}

export function mixText(hash: number, text: string): number {
  for (let at = 0; at < text.length; at++)
    hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193) + (hash >>> 15);
  return mix(hash, text.length);
}
