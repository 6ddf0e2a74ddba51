import CQLWire
import ChangeCapture
import Core
import RemoteClient
import Samples
import WideColumnEngine

/// The engine with its wire protocol and its support for the shared modules.
public let wideColumnFamily: Family =
  wideColumnEngineFamily
  .adding { cqlWire }
  .adding { WideColumnSample() as any SampleWriter }
  .adding { ChangeCaptureSupport(target: WideColumnTarget()) }
