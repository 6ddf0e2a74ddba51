import ChangeCapture
import Core
import KafkaWire
import RemoteClient
import Samples
import StreamEngine

/// The engine with its wire protocol and its support for the shared modules.
public let streamFamily: Family =
  streamEngineFamily
  .adding { kafkaWire }
  .adding { StreamSample() as any SampleWriter }
  .adding { ChangeCaptureSupport(log: { ChangeTopic(name: $0, source: $1) }) }
