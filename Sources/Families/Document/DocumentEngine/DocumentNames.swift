import EngineAPI

package let documentNames = FamilyNames(
  "doc", aliases: ["mongo", "mongodb"], clientNames: ["mongosh"],
  fileExtensions: ["js", "mongodb", "mongo", "mongosh"], schemes: ["mongodb"])
