// An instance that deletes its data disks also loses its root volume, unless that is known to be kept.

import { expect, test } from "vitest";
import { review } from "whyreplace";
import { planOf } from "../../support/plans.js";

const aws = (root: object[]) => ({
  ebs_block_device: [{ delete_on_termination: true }],
  root_block_device: root,
});

const azure = (deletesRoot: boolean) => ({
  delete_data_disks_on_termination: true,
  delete_os_disk_on_termination: deletesRoot,
});

test.each([
  ["aws_instance", true, aws([{ delete_on_termination: true }])],
  ["aws_instance", true, aws([])],
  ["aws_instance", false, aws([{ delete_on_termination: false }])],
  ["azurerm_virtual_machine", true, azure(true)],
  ["azurerm_virtual_machine", false, azure(false)],
])("%s loses its root volume: %s, with %j", (type, losesRoot, values) => {
  const plan = review(
    planOf([{ address: `${type}.main`, actions: ["delete"], before: JSON.stringify(values) }]),
  );
  const lost = plan.resources[0]?.atStake?.lost;

  expect(lost).toContain("data disks");
  expect(lost?.includes("root volume")).toBe(losesRoot);
});
