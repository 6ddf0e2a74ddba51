import EngineAPI
import Storage

/// Segments on the disk, so that opening need not index all documents anew.
///
/// The log and its snapshot have the documents, and only they count. This file says how documents
/// are found, in chunks of three kinds: 1, the index by its uuid; 2, heads of its segments; 3,
/// their fields. Whatever it says of a document that is not there any more in that version is left
/// out, and what it does not know is indexed from its source. So a file that is old, damaged or
/// missing costs time and nothing else.
enum SegmentFile {
  /// The version changes whenever a release analyzes text differently, so that documents are
  /// indexed again with the terms that its queries look for.
  static let format = CheckpointFormat(name: "segments", magic: "LOUPESS4")

  /// Segments of an index, and the documents that they need.
  struct Entry {
    var head: SegmentHead
    var fields: [String: FieldIndex] = [:]
  }

  static func write(_ indices: [SearchIndex], on disk: any Disk) throws(StorageError) {
    let number = (try format.newest(on: disk) ?? 0) + 1
    try format.write(lsn: number, on: disk) { (writer) throws(StorageError) in
      for index in indices {
        try writer.add(1) { $0.append(text: index.uuid) }
        for segment in index.readers.lazy.map(\.segment) {
          try writer.add(2) { segment.append(to: &$0) }
          for (_, field) in segment.fields.sorted(by: { $0.key < $1.key }) {
            try writer.add(3) { field.append(to: &$0) }
          }
        }
      }
    }
    try format.remove(before: number, on: disk)
  }

  /// The segments of some indices, by uuid; none of an index that the file does not tell all of.
  /// - Returns: with the UUIDs of all indices that the file names, whether they are there or not.
  static func read(for indices: [SearchIndex], on disk: any Disk) -> (
    entries: [String: [Entry]], uuids: Set<String>
  ) {
    var entries: [String: [Entry]] = [:]
    var uuids: Set<String> = []
    var index: SearchIndex?
    let indices = Dictionary(indices.map { ($0.uuid, $0) }) { first, _ in first }
    do throws(StorageError) {
      _ = try format.loadNewest(on: disk) { body in
        do throws(RecordFault) {
          try RecordReader.read(body) { (reader) throws(RecordFault) in
            try read(&reader, &index, indices, &entries, &uuids)
          }
        } catch {
          // An index that cannot be read with its mapping does not affect the others.
          if let index { entries[index.uuid] = nil }
          index = nil
        }
      }
      return (entries, uuids)
    } catch { return ([:], uuids) }
  }

  private static func read(
    _ reader: inout RecordReader, _ index: inout SearchIndex?, _ indices: [String: SearchIndex],
    _ entries: inout [String: [Entry]], _ uuids: inout Set<String>
  ) throws(RecordFault) {
    let kind = try reader.byte()
    while !reader.isAtEnd {
      switch kind {
      case 1:
        let uuid = try reader.text()
        uuids.insert(uuid)
        index = indices[uuid]
      case 2:
        let head = try SegmentHead(&reader)
        if let index { entries[index.uuid, default: []].append(Entry(head: head)) }
      case 3:
        // Fields of an index that is gone have no mapping to be read by.
        guard let index else { return }
        let place = (entries[index.uuid]?.count ?? 0) - 1
        guard place >= 0, let head = entries[index.uuid]?[place].head else {
          throw reader.fault("a field without a segment")
        }
        let field = try FieldIndex(&reader, documentCount: head.count, index.mapping)
        entries[index.uuid]?[place].fields[field.field.name] = field
      default: throw reader.fault("unknown kind of chunk")
      }
    }
  }
}
