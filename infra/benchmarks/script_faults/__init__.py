"""Broken and healthy PyTorch scripts, in rounds."""
