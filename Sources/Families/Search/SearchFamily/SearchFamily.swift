import Core
import HTTPWire
import RemoteClient
import SearchEngine

/// The engine with its wire protocol and its support for the shared modules.
public let searchFamily: Family =
  searchEngineFamily
  .adding { httpWire }
