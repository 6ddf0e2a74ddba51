import ChangeCapture
import Core
import KeyValueEngine
import RESPWire
import RemoteClient
import Samples

/// The engine with its wire protocol and its support for the shared modules.
public let keyValueFamily: Family =
  keyValueEngineFamily
  .adding { respWire }
  .adding { KeyValueSample() as any SampleWriter }
  .adding { ChangeCaptureSupport(target: KeyValueTarget()) }
