/** A field as a file declares it. */
export interface FieldDeclaration {
  name: string;
  number: number;
  /** A scalar type, or a name as it's written. A full name starts with a dot. */
  typeName: string;
  isRepeated: boolean;
  oneof: string | undefined;
}

/** What a file or a message declares inside it. */
export interface Scope {
  /** In the order that message indexes count them. */
  messages: MessageDeclaration[];
  enums: EnumDeclaration[];
  /** Fields that it adds to other messages. */
  extensions: { extendee: string; field: FieldDeclaration }[];
}

/** A message as a file declares it. */
export interface MessageDeclaration extends Scope {
  name: string;
  fields: FieldDeclaration[];
  isMapEntry: boolean;
}

/** An enum as a file declares it. */
export interface EnumDeclaration {
  name: string;
  values: { name: string; number: number }[];
}

/** The declarations of `.proto` text or a descriptor. Names aren't resolved yet. */
export interface ProtoFile extends Scope {
  name: string;
  package: string;
  imports: string[];
}
