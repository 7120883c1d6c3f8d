"""Reads a request in ordinary English by its keywords, in any order. There is no language model."""
