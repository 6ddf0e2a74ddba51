import BoltWire
import Core
import GraphEngine
import RemoteClient
import Samples

/// The engine with its wire protocol and its support for the shared modules.
public let graphFamily: Family =
  graphEngineFamily
  .adding { boltWire }
  .adding { GraphSample() as any SampleWriter }
