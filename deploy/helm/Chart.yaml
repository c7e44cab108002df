apiVersion: v2
name: quorate
description: A distributed key-value store that speaks HTTP and the Redis protocol.
version: 0.7.0
appVersion: 0.7.0
