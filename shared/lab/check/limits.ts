/** A session with more requests is not checked, because the judges keep the events of each in memory. */
export const requestsMax = 150_000;
