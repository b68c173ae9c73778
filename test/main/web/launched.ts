/** The address at which a browser arrives when it opens a launch address. */
export async function launched(address: string): Promise<string> {
  const { status, headers } = await fetch(address, { redirect: "manual", headers: { connection: "close" } });
  return status === 303 ? new URL(headers.get("location")!, address).href : `refused with ${status}`;
}
