"""Broken and healthy PyTorch scripts for script_diagnosis.py."""
