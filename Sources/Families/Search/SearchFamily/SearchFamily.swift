import ChangeCapture
import Core
import HTTPWire
import RemoteClient
import Samples
import SearchEngine

/// The engine with its wire protocol and its support for the shared modules.
public let searchFamily: Family =
  searchEngineFamily
  .adding { httpWire }
  .adding { SearchSample() as any SampleWriter }
  .adding { ChangeCaptureSupport(target: SearchTarget()) }
