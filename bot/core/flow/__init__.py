"""What probes share with `path`: kinds of defects, results of test connections, and the capture filter."""
