// A naive diff engine that compares values by their JSON serialization.

import { printPlan } from "./world.mjs";

const NOT_CONFIGURATION = new Set(["type", "id", "name"]);
const IMMUTABLE = {
  Vpc: ["cidr"],
  Vm: ["instanceType", "network"],
  Database: ["version", "vpc"],
  Role: ["name"],
};

function withIds(value) {
  if (Array.isArray(value)) return value.map(withIds);
  return value?.id ?? value;
}

function configurationOf(resource) {
  const entries = Object.entries(resource).filter(([key]) => !NOT_CONFIGURATION.has(key));
  return Object.fromEntries(entries.map(([key, value]) => [key, withIds(value)]));
}

function changesOf(resource, actual) {
  const changes = [];
  for (const [property, newValue] of Object.entries(configurationOf(resource))) {
    const oldValue = actual[property];
    if (JSON.stringify(oldValue) === JSON.stringify(newValue)) continue;
    const action = IMMUTABLE[resource.type]?.includes(property) ? "replace" : "update";
    changes.push({ property, oldValue, newValue, action });
  }
  return changes;
}

function decide(resource, actual) {
  if (!actual) return { action: "create", changes: [] };
  if (!resource) return { action: "delete", changes: [] };
  const changes = changesOf(resource, actual);
  if (changes.length === 0) return { action: "no-op", changes };
  return { action: changes.some(({ action }) => action === "replace") ? "replace" : "update", changes };
}

printPlan(decide);
