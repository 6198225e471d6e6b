// The API client and the methods that both providers share.

/** Sends a request to the API at TOPICS_URL. Reading a missing topic returns undefined. */
export async function callApi(method, path, body) {
  const url = `${process.env.TOPICS_URL}/topics${path}`;
  const response = await fetch(url, { method, body: JSON.stringify(body) });
  if (response.status === 404 && method === "GET") return undefined;

  const result = await response.json();
  if (!response.ok) throw new Error(result.message);
  return result;
}

// The state holds the inputs too. Otherwise, `diff` would see one that the API never returns as added.
export const common = {
  async check(_olds, news) {
    const failure = { property: "partitions", reason: "must be at least 1" };
    return { inputs: news, failures: news.partitions >= 1 ? [] : [failure] };
  },
  async create({ __provider, ...inputs }) {
    const created = await callApi("POST", "", inputs);
    return { id: created.name, outs: { ...inputs, ...created } };
  },
  async read(id, props) {
    const live = await callApi("GET", `/${id}`);
    return live ? { id, props: { ...props, ...live } } : {};
  },
  async delete(id) {
    await callApi("DELETE", `/${id}`);
  },
};
