import ChangeCapture
import Core
import DocumentEngine
import MongoWire
import RemoteClient
import Samples

/// The engine with its wire protocol and its support for the shared modules.
public let documentFamily: Family =
  documentEngineFamily
  .adding { mongoWire }
  .adding { DocumentSample() as any SampleWriter }
  .adding {
    ChangeCaptureSupport(sources: { [CollectionSource(table: $0)] }, target: DocumentTarget())
  }
