/** Reads the fields of a protobuf message by their numbers. */
export class Message {
  readonly #fields: [field: number, value: number | Buffer][] = [];

  constructor(bytes: Buffer) {
    let at = 0;
    const varint = (): number => {
      const byte = bytes.readUInt8(at++);
      return byte < 128 ? byte : byte - 128 + 128 * varint();
    };
    const take = (length: number) => bytes.subarray(at, (at += length));
    while (at < bytes.length) {
      const tag = varint();
      this.#fields.push([tag >> 3, tag % 8 === 0 ? varint() : take(tag % 8 === 1 ? 8 : varint())]);
    }
  }

  number(wanted: number): number {
    return this.#fields.find(([field]) => field === wanted)![1] as number;
  }

  bytes(wanted: number): Buffer[] {
    return this.#fields.filter(([field]) => field === wanted).map(([, value]) => value as Buffer);
  }

  messages(wanted: number): Message[] {
    return this.bytes(wanted).map((bytes) => new Message(bytes));
  }
}
