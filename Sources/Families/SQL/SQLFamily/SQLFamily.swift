import ChangeCapture
import Core
import PostgresWire
import RemoteClient
import SQLEngine
import Samples

/// The engine with its wire protocol and its support for the shared modules.
public let sqlFamily: Family =
  sqlEngineFamily
  .adding { postgresWire }
  .adding { SQLSample() as any SampleWriter }
  .adding { ChangeCaptureSupport(sources: { [LogSource(table: $0), TriggerSource(table: $0)] }) }
