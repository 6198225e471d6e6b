// The API client and the methods that both providers share.

/** Sends a request to the API at TOPICS_URL. */
export async function callApi(method, path, body) {
  const url = `${process.env.TOPICS_URL}/topics${path}`;
  const response = await fetch(url, { method, body: JSON.stringify(body) });
  const result = await response.json();
  if (!response.ok) throw new Error(result.message);
  return result;
}

export const common = {
  async check(_olds, news) {
    const failure = { property: "partitions", reason: "must be at least 1" };
    return { inputs: news, failures: news.partitions >= 1 ? [] : [failure] };
  },
  async create({ __provider, ...inputs }) {
    return { id: inputs.name, outs: await callApi("POST", "", inputs) };
  },
  async read(id) {
    return { id, props: await callApi("GET", `/${id}`) };
  },
  async delete(id) {
    await callApi("DELETE", `/${id}`);
  },
};
