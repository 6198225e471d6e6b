// A naive provider that strictly compares API responses with inputs.

import { callApi, common } from "./topics.mjs";

const IMMUTABLE = ["name", "cleanup_policy"];

export const provider = {
  ...common,
  async diff(_id, olds, news) {
    const changed = Object.keys(news).filter((key) => news[key] !== olds[key]);
    const replaces = changed.filter((key) => IMMUTABLE.includes(key));
    return { changes: changed.length > 0, replaces, deleteBeforeReplace: true };
  },
  async update(id, _olds, news) {
    const { partitions, retention_ms } = news;
    await callApi("PATCH", `/${id}`, { partitions, retention_ms });
    return { outs: { ...news, ...(await callApi("GET", `/${id}`)) } };
  },
};
