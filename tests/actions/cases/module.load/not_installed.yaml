with: {module: vhost_net}
facts: {kernel_modules: {states: {vhost_net: missing}}}
refused: vhost_net is not installed for the running kernel
