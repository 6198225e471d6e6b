# image.tag will be replaced by Terraform
image:
  tag: a
