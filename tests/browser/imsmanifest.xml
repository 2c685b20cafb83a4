<?xml version="1.0" encoding="UTF-8"?>
<manifest identifier="quorum-lessons" version="1.0" xmlns="http://www.imsproject.org/xsd/imscp_rootv1p1p2" xmlns:adlcp="http://www.adlnet.org/xsd/adlcp_rootv1p2">
  <metadata><schema>ADL SCORM</schema><schemaversion>1.2</schemaversion></metadata>
  <organizations default="course">
    <organization identifier="course">
      <title>Log replication and commit</title>
      <item identifier="item-1" identifierref="lesson-1" isvisible="true"><title>Log replication and commit</title></item>
    </organization>
  </organizations>
  <resources>
    <resource identifier="lesson-1" type="webcontent" adlcp:scormtype="sco" href="lesson-1.html"><file href="lesson-1.html" /><dependency identifierref="quorum" /></resource>
    <resource identifier="quorum" type="webcontent" adlcp:scormtype="asset"><file href="scorm.js" /><file href="quorum.html" /></resource>
  </resources>
</manifest>
