apiVersion: v2
name: throng
description: A cluster of Throng, a self-hosted chat system
version: 0.1.0
appVersion: 0.1.0
# Pods are numbered from 1, and read their number from a label.
kubeVersion: ">=1.28.0-0"
