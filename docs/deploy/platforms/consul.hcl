addresses {
  dns = "0.0.0.0"
}

dns_config {
  enable_truncate = true
}
